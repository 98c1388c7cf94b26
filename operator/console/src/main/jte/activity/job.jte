@import dev.tidings.console.activity.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.job.Job
@param View view
@param JobPage model
!{var job = model.job();}
@template.layout(view = view, title = JobWords.title(job), content = @`
  @template.ui.live(view = view, id = "job", seconds = 1, active = !job.state().hasEnded() && job.state() != Job.State.COUNTED, content = @`
    @if(job.startedAt() == null)
      @template.activity.question(view = view, page = model)
    @else
      @template.activity.progress(view = view, job = job, actions = model.actions())
    @endif
  `)
`)
