@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@param View view
@param DeadLettersPage page
@param DeadLettersPage.OfService service
!{var name = service.name();}
!{var letters = service.letters();}
!{var form = "chosen-" + name;}
!{boolean mayChoose = view.mayOperate() && !letters.list().isEmpty();}
@template.ui.card(id = "letters-" + name, title = "Dead letters of " + view.nameOf(name), hint = "Newest first", actions = !view.mayOperate() || service.causes().list().size() < 2 ? null : @`
  !{var all = service.causes().isComplete() ? "all " + Formats.number(service.causes().count()) : "all";}
  <a class="button small" href="${page.job("replay", service)}">Replay ${all}</a>
  <a class="button small quiet" href="${page.job("discard", service)}">Discard ${all}</a>
`, content = @`
  @if(!letters.list().isEmpty())
    @if(mayChoose)@template.failed.selectAll(form = form, name = "id")@endif
    @template.ui.table(label = "Dead letters of " + view.nameOf(name), head = @`<th>Message</th><th>Failure</th><th>Queue</th><th class="number">Attempts</th><th>Failed</th>`, content = @`
      @for(var letter : letters.list())
        !{var message = letter.message();}
        <tr>
          <th scope="row"><div class="failed-choice">
            @if(mayChoose)<input type="checkbox" name="id" value="${letter.id()}" form="${form}" aria-label="Choose dead letter ${letter.id()}">@endif
            <div><a href="failed/${name}/${letter.id()}"><span class="failed-number">${letter.id()}</span> ${Words.type(message.type())}</a><span class="sub">${message.subject()}</span></div>
          </div></th>
          <td class="wrap failed-cause">${Words.cause(letter.failure().reason(), letter.failure().exception())}<span class="sub clamp failed-line">${letter.failure().detail()}</span></td>
          <td class="wrap">@template.failed.dotted(text = message.queue())@if(letter.blocks())<span class="sub">holds up its subject</span>@endif</td>
          <td class="number">${letter.attempts()}@if(letter.replays() > 0)<span class="sub">${Formats.plural(letter.replays(), "replay")}</span>@endif</td>
          <td class="nowrap">@template.ui.time(view = view, at = letter.failure().last())</td>
        </tr>
      @endfor
    `)
  @endif
  @if(mayChoose)
    <form class="failed-chosen" id="${form}" method="get" action="activity/new">
      @template.ui.hidden(name = "service", value = name)
      <span>Chosen</span>
      <button class="button small primary" name="verb" value="replay" aria-label="Replay the chosen letters">Replay</button>
      <button class="button small danger" name="verb" value="discard" aria-label="Discard the chosen letters">Discard</button>
    </form>
  @endif
  @template.failed.older(view = view, service = name, letters = letters)
`)
