@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@param View view
@param LetterPage model
!{var behind = model.behind();}
!{var message = model.letter().facts().message();}
@template.ui.card(id = "behind", title = Formats.count(behind.count(), 10_000) + (behind.count() == 1 ? " message waits" : " messages wait") + " behind it", hint = "They have the same subject. They follow when this one has taken effect or is discarded.", actions = behind.count() == behind.first().size() ? null : @`
  <a class="button small" href="${view.link("failed/retries", "service", model.service(), "queue", message.queue(), "subject", message.subject())}">See all</a>
`, content = @`
  @template.ui.table(label = "Messages that wait", head = @`<th>Message</th><th>Id</th>`, content = @`
    @for(var waiting : behind.first())
      <tr>
        <th scope="row">@template.failed.named(number = waiting.id(), message = waiting.message())</th>
        <td class="mono wrap">${waiting.message().id()}</td>
      </tr>
    @endfor
  `)
`)
