@import dev.tidings.console.failed.*
@import dev.tidings.console.web.*
@import dev.tidings.operations.failed.HeldOutbox
@import dev.tidings.operations.services.Answers
@param View view
@param Answers<HeldOutbox> model
@template.layout(view = view, title = "Outbox", content = @`
  @template.failed.top(view = view, current = "failed/outbox", lead = "The broker has not taken these messages. The relay retries held ones; given-up ones wait for you.", fields = Filters.OF_OUTBOX, outages = model.outages())
  !{var shown = model.answers().stream().filter(each -> each.value().held() + each.value().givenUp() > 0 || !each.value().isComplete()).toList();}
  @if(shown.isEmpty())
    @template.failed.nothing(title = "Nothing is held or given up", outages = model.outages(), isFiltered = Filters.isActive(view, Filters.OF_OUTBOX), content = @`A message appears here when the broker refuses it, or when its queue is missing. The <a href="./">overview</a> says whether other messages wait to leave.`)
  @endif
  @for(var answer : shown)
    !{var name = answer.service().name();}
    !{var outbox = answer.value();}
    !{var givenUp = outbox.list().stream().filter(row -> row.givenUpAt() != null).toList();}
    !{var form = "chosen-" + name;}
    !{boolean mayChoose = view.mayOperate() && !givenUp.isEmpty();}
    @if(!outbox.isComplete())
      @template.ui.notice(tone = Tone.WARNING, content = @`<strong>Very many rows wait in ${name}.</strong> List and counts cover only 10,000 of a kind. <code>tidings doctor</code> names their reasons.`)
    @endif
    @template.ui.card(id = "outbox-" + name, title = "Outbox of " + view.nameOf(name), hint = Formats.count(outbox.givenUp(), 10_000) + " given up, " + Words.count(outbox.held(), outbox.isComplete()) + " held", actions = givenUp.size() < 2 ? null : @`
      @template.ui.confirm(view = view, id = "send-" + name, action = "failed/outbox/send", button = "Send these " + givenUp.size() + " again", style = "small", title = "Send " + givenUp.size() + " given-up messages again?", content = @`
        <p>Do this when their queues exist. Otherwise the relay gives them up again.</p>
        @template.failed.filterFields(view = view, service = name, names = Filters.OF_OUTBOX)
        @for(var row : givenUp)@template.ui.hidden(name = "keys", value = row.key().toString())@endfor
      `)
    `, content = @`
      @if(mayChoose)@template.failed.selectAll(form = form, name = "keys")@endif
      @template.ui.table(label = "Outbox of " + view.nameOf(name), head = @`<th>Message</th><th>Failure</th><th>To</th><th>State</th><th>Stored</th>@if(view.mayOperate())<th><span class="unseen">Actions</span></th>@endif`, content = @`
        @for(var row : outbox.list())
          !{var key = row.key().toString();}
          <tr>
            <th scope="row"><div class="failed-choice">
              @if(mayChoose && row.givenUpAt() != null)<input type="checkbox" name="keys" value="${key}" form="${form}" aria-label="Choose row ${key}">@endif
              <div><a href="${view.link("message", "id", row.id())}">${row.type()}</a><span class="sub">${row.subject()}</span></div>
            </div></th>
            <td class="wrap">${row.reason()}</td>
            <td class="wrap">${row.routingKey()}<span class="sub">${row.exchange()}</span></td>
            <td class="nowrap">
              @template.ui.badge(tone = row.givenUpAt() == null ? Tone.WARNING : Tone.ERROR, text = row.givenUpAt() == null ? "held" : "given up")
              @if(row.givenUpAt() == null && row.nextAttempt() != null)<span class="sub">due @template.ui.time(view = view, at = row.nextAttempt())</span>@endif
            </td>
            <td class="nowrap">@template.ui.time(view = view, at = row.createdAt())</td>
            @if(view.mayOperate())
              <td class="end">@if(row.givenUpAt() != null)<div class="actions">
                @template.ui.form(view = view, id = "send-" + name + "-" + key, action = "failed/outbox/send", content = @`
                  @template.failed.filterFields(view = view, service = name, names = Filters.OF_OUTBOX)
                  @template.ui.hidden(name = "keys", value = key)
                  <button class="button small">Send again</button>
                `)
                @template.ui.confirm(view = view, id = "delete-" + name + "-" + key, action = "failed/outbox/delete", button = "Delete", style = "small danger", title = "Delete this message?", whyRequired = true, content = @`
                  <p>The message ${row.type()} never leaves, and its body is gone. You cannot undo this.</p>
                  @template.failed.filterFields(view = view, service = name, names = Filters.OF_OUTBOX)
                  @template.ui.hidden(name = "keys", value = key)
                `)
              </div>@endif</td>
            @endif
          </tr>
        @endfor
      `)
      @if(mayChoose)
        @template.failed.chosen(view = view, id = form, tryAction = "failed/outbox/send", tryButton = "Send again", endAction = "failed/outbox/delete", endButton = "Delete", question = "Delete the chosen messages?", content = @`
          <p>They never leave, and their bodies are gone. You cannot undo this.</p>
          @template.failed.filterFields(view = view, service = name, names = Filters.OF_OUTBOX)
        `)
      @endif
      @template.failed.later(view = view, service = name, next = outbox.next())
    `)
  @endfor
`)
