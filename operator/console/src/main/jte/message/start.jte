@import dev.tidings.console.web.*
@import dev.tidings.operations.services.Answers
@param View view
@param Answers<Boolean> model
@template.layout(view = view, title = "Message", content = @`
  @template.message.search(view = view)
  @template.ui.outages(view = view, outages = model.outages())
  @template.ui.card(title = "What you can search for", content = @`
    <dl class="facts">
      @template.ui.fact(label = "A message", text = "Its id, its correlation id, or its subject, such as the number of an order")
      @template.ui.fact(label = "A saga", text = "Its id, or its business key")
      @template.ui.fact(label = "A stream", content = @`Its id, alone or with its type: <code>order/4711</code>`)
      @template.ui.fact(label = "A dead letter", content = @`Its number: <code>#17</code>`)
      @template.ui.fact(label = "A failed message", text = "Any text in its error or its body, such as an e-mail address. Bodies need the role reader")
      @template.ui.fact(label = "A sent message", text = "Any text in its body, if its publisher keeps an archive")
      @template.ui.fact(label = "A queue or a type", text = "Any part of its name")
    </dl>
    <p class="muted">The first characters of an id are enough. A whole id leads to its story, which shows each message below the one that caused it, who published and handled it, and what still waits.</p>
  `)
  @template.message.noHistory(view = view, services = model.answers().stream().filter(each -> !each.value()).map(each -> each.service().name()).toList())
`)
