@import dev.tidings.console.activity.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.activity.AuditTrail
@import dev.tidings.operations.job.*
@import java.util.List
@param View view
@param Job job
@param List<AuditTrail.Entry> actions
!{var progress = job.progress();}
!{var isReplay = job.verb() == Verb.REPLAY;}
!{var address = JobWords.address(job);}
!{var tone = JobWords.tone(job);}
@template.ui.head(title = JobWords.title(job), lead = "In " + view.nameOf(job.service()) + ": " + job.about(), parent = "Activity", parentHref = "activity", badges = @`@template.ui.badge(tone = tone, text = JobWords.state(job))`, actions = @`
  @if(job.state() == Job.State.STOPPED)
    <div id="may-continue">@template.ui.confirm(view = view, id = "continue", action = address + "/continue", button = "Continue", style = "primary", title = "Continue with " + Formats.plural(progress.remaining(), "dead letter") + "?", content = @`
      <p>The job goes on with the messages that it has not taken yet.@if(isReplay) It tries a few of them first.@endif</p>
    `)</div>
  @endif
  @if(!job.state().hasEnded())
    <div id="may-cancel">@template.ui.confirm(view = view, id = "cancel", action = address + "/cancel", button = "Cancel job", style = "danger", title = "Cancel this job?", content = @`
      <p>The remaining messages stay dead letters. ${isReplay ? "Those that are replayed already are still handled." : "Those that are discarded stay discarded."}</p>
    `)</div>
  @endif
`)
@if(job.hold() != null)
  <div id="hold">@template.ui.notice(tone = tone, content = @`
    <p><strong>${job.hold().text()}</strong></p>
    <p>${job.hold().remedy()}
      @if(job.hold().cause() == Job.Cause.FAILED_AGAIN)See the <a href="${JobWords.letters(job)}">dead letters</a> and the <a href="${view.link("failed/retries", "service", job.service())}">retries</a>.
      @elseif(job.hold().cause() == Job.Cause.PAUSED || job.hold().cause() == Job.Cause.UNCONSUMED)<a href="flow">Flow</a> shows the queue.@endif
    </p>
  `)</div>
@endif
@template.ui.card(id = "progress", content = @`
  <div class="activity-summary"><span class="activity-percent">${progress.percent()}%</span><p>${JobWords.summary(job)}</p></div>
  <div class="activity-whole">@template.ui.progress(label = "Progress", value = progress.total() - progress.remaining(), max = progress.total(), tone = tone)</div>
`)
<div id="figures" class="stats">
  @template.ui.stat(label = JobWords.changed(job), value = Formats.number(progress.changed()), hint = "of " + Formats.number(progress.total()))
  @if(isReplay)
    @template.ui.stat(label = "Failed again", value = Formats.number(progress.failedAgain()), hint = job.pace().stopAbove() == 1 ? "never stops the job" : "stops above " + job.stopAbovePercent() + "%", tone = progress.failedAgain() == 0 ? Tone.NEUTRAL : Tone.ERROR)
  @endif
  @template.ui.stat(label = "Skipped", value = Formats.number(progress.skipped()), hint = "changed by others")
  @template.ui.stat(label = "Average rate", value = JobWords.rate(job), hint = isReplay ? "at most " + Formats.number(job.pace().perSecond()) + "/s" : "")
</div>
@template.ui.card(id = "facts", title = "Details", content = @`
  <dl class="facts">
    @template.ui.fact(label = "Started by", text = job.who())
    @template.ui.fact(label = "Why", text = job.why().isEmpty() ? null : job.why())
    @template.ui.fact(label = job.queues().size() == 1 ? "Queue" : "Queues", content = @`@template.activity.queues(job = job)`)
    @template.ui.fact(label = "Counted", content = @`@template.ui.time(view = view, at = job.asOf(), exact = true)`)
    @template.ui.fact(label = "Started", content = @`@template.ui.time(view = view, at = job.startedAt(), exact = true)`)
    @template.ui.fact(label = job.state().hasEnded() ? "Ended" : "Last progress", content = @`@template.ui.time(view = view, at = job.movedAt(), exact = job.state().hasEnded())`)
  </dl>
`)
@if(actions.stream().anyMatch(each -> !each.action().what().equals(job.verb().command())))
  @template.ui.card(id = "trail", title = "Audit trail", content = @`@template.activity.trail(view = view, entries = actions)`)
@endif
