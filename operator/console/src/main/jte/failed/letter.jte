@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@param View view
@param LetterPage model
!{var letter = model.letter().facts();}
!{var message = letter.message();}
!{var failure = letter.failure();}
!{var content = model.content();}
!{var discarded = letter.discarded();}
!{var obstacle = model.obstacle();}
!{var version = String.valueOf(model.letter().version());}
!{var title = (discarded == null ? "Dead letter " : "Discarded message ") + letter.id();}
@template.layout(view = view, title = title, content = @`
  @template.ui.head(title = title, lead = Words.type(message.type()) + " in " + view.nameOf(model.service()), parent = "Failed messages", parentHref = view.link(discarded == null ? "failed" : "failed/discarded", "service", model.service(), "queue", message.queue()), actions = @`
    @if(Words.story(message) != null)<a class="button" href="${Words.story(message)}">@template.ui.icon(name = "message") See the story</a>@endif
    @if(discarded == null)
      @template.ui.confirm(view = view, id = "discard", action = model.address() + "/discard", button = "Discard", style = "danger", title = "Discard dead letter " + letter.id() + "?", whyRequired = true, content = @`
        <p>The message never takes effect. You cannot undo this.@if(model.behind().count() > 0) The messages that wait behind it are handled next.@endif</p>
        @template.ui.hidden(name = "version", value = version)
      `)
      @if(view.mayOperate() && obstacle == null)<a class="button" id="edit" href="${model.address()}/edit">Edit and replay</a>@endif
      @template.ui.confirm(view = view, id = "replay", action = model.address() + "/replay", button = "Replay", style = "primary", title = "Replay dead letter " + letter.id() + "?", content = @`
        <p>The handler of ${message.queue()} gets the message again. It keeps its id, so it takes effect once.</p>
        @template.ui.hidden(name = "version", value = version)
      `)
    @endif
  `)
  @if(discarded != null)
    @template.ui.notice(content = @`Discarded @template.ui.time(view = view, at = discarded.at()), because: ${discarded.reason()}`)
  @endif
  <div class="with-aside">
    <div class="stack">
      @template.ui.card(id = "failure", title = Words.cause(failure.reason(), failure.exception()), hint = discarded == null ? Words.advice(failure.reason()) : "", content = @`
        <p class="failed-detail">${failure.detail()}</p>
        @if(content == null)
          @template.ui.restricted(what = "Stack trace, body and headers")
        @elseif(content.stack() != null)
          <details class="failed-more failed-dump"><summary>Stack trace</summary>@template.ui.code(label = "Stack trace", text = content.stack())</details>
        @endif
      `)
      @if(model.behind().count() > 0)
        @template.failed.behind(view = view, model = model)
      @endif
      @if(content != null)
        @if(content.edited() != null)
          @template.failed.body(id = "edited-body", title = "Edited body", about = "The handler gets this one. ", body = content.edited(), download = view.link(model.address() + "/body", "edited", true))
        @endif
        @template.failed.body(id = "body", title = content.edited() == null ? "Body" : "Original body", body = content.body(), download = model.address() + "/body", obstacle = discarded == null && view.mayOperate() ? obstacle : null)
        !{var properties = content.properties();}
        @template.ui.card(id = "headers", title = "Properties and headers", content = @`
          <dl class="facts">
            @template.ui.fact(label = "Content type", text = properties.contentType() == null ? "none" : properties.contentType(), mono = true)
            @template.ui.fact(label = "Content encoding", text = properties.contentEncoding(), mono = true)
            @template.ui.fact(label = "Application", text = properties.appId(), mono = true)
            @template.ui.fact(label = "Reply to", text = properties.replyTo(), mono = true)
            @for(var header : content.headers().entrySet())
              <div><dt class="mono failed-header">${header.getKey()}</dt><dd class="mono">${header.getValue()}</dd></div>
            @endfor
          </dl>
        `)
      @endif
    </div>
    @template.ui.card(id = "facts", title = "Details", content = @`
      <dl class="facts">
        @template.ui.fact(label = "Queue", content = @`<a href="${view.link("failed", "service", model.service(), "queue", message.queue())}">@template.failed.dotted(text = message.queue())</a>`)
        @template.ui.fact(label = "Subject", text = message.subject())
        @template.ui.fact(label = "Reason", text = failure.reason())
        @template.ui.fact(label = "Exception", content = failure.exception() == null ? null : @`@template.failed.dotted(text = failure.exception())`)
        @template.ui.fact(label = "Attempts", text = letter.attempts() + (letter.replays() == 0 ? "" : ", after " + Formats.plural(letter.replays(), "replay")))
        @template.ui.fact(label = "First failure", content = @`@template.ui.time(view = view, at = failure.first())`)
        @template.ui.fact(label = "Last failure", content = @`@template.ui.time(view = view, at = failure.last())`)
        @template.ui.fact(label = "Id", text = message.id(), mono = true)
        @template.ui.fact(label = "Correlation id", text = message.correlationId(), mono = true)
        @template.ui.fact(label = "Source", text = message.source(), mono = true)
        @template.ui.fact(label = "Exchange", text = message.exchange().isEmpty() ? "(default)" : message.exchange(), mono = true)
        @template.ui.fact(label = "Routing key", text = message.routingKey(), mono = true)
      </dl>
    `)
  </div>
`)
