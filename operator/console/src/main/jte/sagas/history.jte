@import dev.tidings.console.sagas.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.saga.SagaReport
@import java.time.Duration
@param View view
@param SagaPage model
!{var report = model.report();}
@template.ui.card(title = "History", id = "history", hint = report.isLogComplete() ? "Times count from the start." : "The last " + SagaReport.LONGEST_LOG + " entries. The command “saga show” prints all.", content = @`
  @if(report.log().isEmpty())
    <p class="muted">This saga has no entries in its log.</p>
  @else
    <ol class="saga-log">
      @for(var entry : report.log())
        <li>
          <time datetime="${entry.at().toString()}" title="${Formats.exact(entry.at())}">${SagaWords.offset(Duration.between(model.saga().begun(), entry.at()))}</time>
          <div>
            <p class="saga-cause">
              @if(entry.causeId() == null)<span>${entry.cause()}</span>@else<a href="${view.link("message", "id", entry.causeId())}">${entry.cause()}</a>@endif
              @if(entry.from() != entry.to())@template.ui.badge(tone = SagaWords.tone(entry.to()), text = SagaWords.word(entry.to()))@endif
            </p>
            @for(var change : model.changes(entry))<span class="sub">${change}</span>@endfor
            @if(entry.changed() != null)<span class="sub mono">${SagaWords.cut(entry.changed(), SagaReport.CHANGE_PREVIEW)}</span>@endif
          </div>
        </li>
      @endfor
    </ol>
  @endif
`)
