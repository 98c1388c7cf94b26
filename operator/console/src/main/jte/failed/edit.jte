@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@param View view
@param EditPage model
!{var content = model.content();}
@template.layout(view = view, title = "Edit dead letter " + model.number(), content = @`
  @template.ui.head(title = "Edit and replay", lead = "The handler gets your text in place of the body. Tidings keeps the original.", parent = content == null ? "Failed messages" : "Dead letter " + model.number(), parentHref = content == null ? view.link("failed", "service", model.service()) : model.address())
  @if(model.isOutdated())
    <div role="alert">@template.ui.notice(tone = Tone.WARNING, content = @`
      <strong>Nothing was changed: somebody else was first.</strong>
      @if(content == null)
        Dead letter ${model.number()} was replayed or discarded while you edited it. Your text is below, in case you need it.
      @else
        Dead letter ${model.number()} was replayed while you edited it, and has failed again. Compare its body with your text before you replay it.
      @endif
      <a href="${view.link("activity", "service", model.service(), "about", "number " + model.number())}">See who did what</a>.
    `)</div>
  @elseif(model.refusal() != null)
    <div role="alert">@template.ui.notice(tone = Tone.ERROR, content = @`<strong>Nothing was changed.</strong> ${model.refusal()}`)</div>
  @endif
  @if(content == null)
    @template.ui.card(title = "Your text", content = @`<textarea name="body" rows="16" readonly aria-label="Your text">${model.textArea()}</textarea>`)
  @else
    !{var failure = content.letter().facts().failure();}
    @if(model.isOutdated())
      @template.failed.body(id = "body", title = "Body as it is now", body = content.current(), download = view.link(model.address() + "/body", "edited", content.edited() != null))
    @endif
    <div class="with-aside">
      @template.ui.card(title = "Your text", hint = "Bytes that you do not edit stay as they are. Keep the id, source and time. Encrypted members must stay encrypted.", content = @`
        @template.ui.form(view = view, id = "edit-form", action = model.address() + "/edit", content = @`
          <div class="stack">
            @template.ui.hidden(name = "version", value = String.valueOf(content.letter().version()))
            <textarea name="body" rows="16" aria-label="Your text" spellcheck="false" autocomplete="off" autocapitalize="off" autocorrect="off">${model.textArea()}</textarea>
            <label class="field"><span>Why? <span class="muted">Optional. It goes into the audit trail, the text does not.</span></span><input type="text" name="why" value="${model.draft().why()}" maxlength="1000" autocomplete="off"></label>
            <div class="actions"><button class="button primary">Replay with this text</button><button type="button" class="button" data-indents="body">Indent</button><a class="button quiet" href="${model.address()}">Go back</a></div>
          </div>
        `)
      `)
      @template.ui.card(title = Words.cause(failure.reason(), failure.exception()), hint = "The last failure", content = @`<p class="failed-detail">${failure.detail()}</p>`)
    </div>
  @endif
`)
