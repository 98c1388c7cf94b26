@import dev.tidings.console.message.*
@import dev.tidings.console.sagas.SagaWords
@import dev.tidings.console.web.*
@import dev.tidings.operations.story.Timeline
@param View view
@param Timeline timeline
@param String sought
@param StoryPage story = null
!{var axis = TimeAxis.of(timeline);}
@template.ui.card(title = "Timeline", id = "timeline", hint = "Each message follows its cause. Times count from " + Formats.exact(axis.began()) + ".", content = @`
  <ol class="story flush">
    @for(var message : timeline.messages())
      <li class="story-message story-depth-${Math.min(message.depth(), 8)}" aria-current="${message.id().equals(sought) ? "true" : null}">
        <div class="story-head">
          <div class="story-name">
            <h3>${message.type() == null ? "Unknown type" : message.type()}</h3>
            @if(message.id().equals(sought))@template.ui.badge(tone = Tone.INFO, text = "this one")@endif
            <span class="sub">
              <span class="mono">${message.id()}</span>
              @if(message.subject() != null) · about <a href="${view.link("message", "id", message.subject())}">${message.subject()}</a>@endif
              @if(message.parent() != null)<span class="unseen"> · caused by ${message.parent()}</span>@elseif(message.cause() != null) · <a href="${view.link("message", "id", message.cause())}">its cause</a> is not in this result@endif
            </span>
          </div>
          @if(!message.events().isEmpty())
            <div class="story-span">
              <svg width="100%" height="14" aria-hidden="true">
                <line class="story-track" x1="3%" x2="97%" y1="7" y2="7"></line>
                <line class="story-bar" x1="${axis.place(message.began())}" x2="${axis.place(message.ended())}" y1="7" y2="7"></line>
                @for(var event : message.events())<circle class="${StoryWords.tone(event).css()}" cx="${axis.place(event.entry().at())}" cy="7" r="4"></circle>@endfor
              </svg>
              <span>@if(message.events().size() > 1)<span class="unseen">took </span>${SagaWords.length(message.took())}@endif</span>
            </div>
          @endif
        </div>
        <ul class="story-events">
          @for(var event : message.events())
            !{var entry = event.entry();}
            <li class="${StoryWords.tone(event).css()}">
              @template.ui.icon(name = StoryWords.icon(event))
              <p><strong>${view.nameOf(event.service())}</strong> ${StoryWords.verb(event)} <span class="mono">${StoryWords.place(entry.place())}</span>@if(entry.detail() != null)<span class="sub toned">${SagaWords.cut(entry.detail(), 500)}</span>@endif</p>
              <time datetime="${entry.at().toString()}" title="${Formats.exact(entry.at())}">${axis.offset(entry.at())}</time>
            </li>
          @endfor
          @for(var queue : story == null ? java.util.List.<String>of() : story.missingIn(message.id()))
            <li class="${Tone.ERROR.css()}">
              @template.ui.icon(name = "failed")
              <p><strong>Missing</strong> in <span class="mono">${queue}</span></p>
              <span class="story-now">now</span>
            </li>
          @endfor
          @for(var each : message.waiting())
            <li class="${StoryWords.tone(each.fact()).css()}">
              @template.ui.icon(name = "clock")
              <p><strong>${view.nameOf(each.schema())}</strong> still has it: <a href="${StoryWords.address(each)}">${StoryWords.state(each.fact())}</a></p>
              <span class="story-now">now</span>
            </li>
          @endfor
        </ul>
      </li>
    @endfor
  </ol>
`)
