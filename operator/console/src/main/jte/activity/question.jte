@import dev.tidings.console.activity.*
@import dev.tidings.console.failed.Words
@import dev.tidings.console.web.*
@import dev.tidings.operations.job.*
@param View view
@param JobPage page
!{var job = page.job();}
!{var isReplay = job.verb() == Verb.REPLAY;}
!{var address = JobWords.address(job);}
@template.ui.head(title = JobWords.title(job), lead = "In " + view.nameOf(job.service()) + ": " + job.about(), parent = "Failed messages", parentHref = JobWords.letters(job))
@if(job.state() == Job.State.CANCELLED)
  @template.ui.empty(title = "This job was never started", icon = "info", content = @`Nothing was changed.`)
@elseif(job.state() == Job.State.COUNTING)
  <div id="counting" class="activity-question">
    @template.ui.card(content = @`
      <p role="status"><strong>Counting: ${Formats.number(job.progress().total())} so far.</strong> Nothing changes until you confirm the count.</p>
      @if(job.hold() != null)@template.ui.notice(tone = Tone.WARNING, content = @`${job.hold().text()} ${job.hold().remedy()}`)@endif
      @if(view.mayOperate())@template.ui.form(view = view, action = address + "/cancel", content = @`<button class="button">Stop counting</button>`)@endif
    `)
  </div>
@elseif(job.progress().total() == 0)
  @template.ui.empty(title = "No dead letter matches", icon = "inbox", content = @`Somebody may have replayed or discarded them meanwhile. The <a href="${view.link("activity", "service", job.service())}">audit trail</a> says who.`)
@else
  <div id="question" class="activity-question">
    @template.ui.card(content = @`
      <ul id="covered" class="activity-causes" aria-label="Causes of these messages">
        @for(var cause : page.causes())
          <li><strong>${Formats.number(cause.count())}</strong> <div>${cause.text()} <span class="muted">${Words.cause(cause.reason(), cause.exception())} · ${Words.type(cause.type())}</span></div></li>
        @endfor
        @if(page.unlisted() > 0)<li><strong>${Formats.number(page.unlisted())}</strong> <div>more are not listed here.</div></li>@endif
      </ul>
      <ul class="activity-effects">
        @if(isReplay)
          <li>They go back to the handlers of @template.activity.queues(job = job). Each keeps its id and takes effect once.</li>
          <li>The job tries a few first, and stops if too many fail again.</li>
        @else
          <li><strong>They never take effect, and you cannot undo this.</strong> They belong to @template.activity.queues(job = job).</li>
          <li>Messages that wait behind them are handled next.</li>
        @endif
        <li>The job covers only the messages that were counted ${Formats.relative(job.asOf(), view.now())}. Later ones stay.</li>
      </ul>
      @if(view.mayOperate())
        @template.ui.form(view = view, action = address + "/start", id = "start-form", content = @`
          <div class="stack">
            @template.ui.why(required = !isReplay)
            @if(isReplay)
              <div class="activity-pace">
                <label class="field"><span>Messages a second</span><input type="number" name="rate" value="${job.pace().perSecond()}" min="1" max="100000" required></label>
                <label class="field"><span>Stop above (% failed again)</span><input type="number" name="stopAbove" value="${job.stopAbovePercent()}" min="0" max="100" step="any" required></label>
              </div>
            @endif
            <div class="actions">
              <button class="button primary ${isReplay ? "" : "danger"}">${JobWords.verb(job.verb())} ${JobWords.letterCount(job)}</button>
              <a class="button quiet" href="${JobWords.letters(job)}">Go back</a>
            </div>
          </div>
        `)
      @else
        <p class="muted">An operator can start this job.</p>
      @endif
    `)
  </div>
@endif
