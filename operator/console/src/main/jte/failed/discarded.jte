@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.Letters
@import dev.tidings.operations.services.Answers
@param View view
@param Answers<Letters> model
@template.layout(view = view, title = "Discarded messages", content = @`
  @template.failed.top(view = view, current = "failed/discarded", lead = "A person has given these messages up. Their records stay as long as the inbox remembers messages.", fields = Filters.OF_LETTERS, outages = model.outages())
  !{var shown = model.answers().stream().filter(each -> !each.value().list().isEmpty() || each.value().next() != null || !view.query("before").isEmpty()).toList();}
  @if(shown.isEmpty())
    @template.failed.nothing(title = "No discarded messages", outages = model.outages(), isFiltered = Filters.isActive(view, Filters.OF_LETTERS), tone = Tone.NEUTRAL, content = @`A dead letter appears here when somebody discards it.`)
  @endif
  @for(var answer : shown)
    !{var name = answer.service().name();}
    @template.ui.card(title = "Discarded in " + view.nameOf(name), hint = "Newest first", content = @`
      @if(!answer.value().list().isEmpty())
        @template.ui.table(label = "Discarded messages of " + view.nameOf(name), head = @`<th>Message</th><th>Why</th><th>Failure</th><th>Queue</th><th>Discarded</th>`, content = @`
          @for(var letter : answer.value().list())
            <tr>
              <th scope="row"><a href="failed/${name}/${letter.id()}"><span class="failed-number">${letter.id()}</span> ${Words.type(letter.message().type())}</a><span class="sub">${letter.message().subject()}</span></th>
              <td class="wrap"><span class="clamp">${letter.discarded().reason()}</span></td>
              <td class="wrap">${Words.cause(letter.failure().reason(), letter.failure().exception())}<span class="sub clamp">${letter.failure().detail()}</span></td>
              <td class="wrap">@template.failed.dotted(text = letter.message().queue())</td>
              <td class="nowrap">@template.ui.time(view = view, at = letter.discarded().at())</td>
            </tr>
          @endfor
        `)
      @endif
      @template.failed.older(view = view, service = name, letters = answer.value())
    `)
  @endfor
`)
