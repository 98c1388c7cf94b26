@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import java.util.List
@param View view
@param List<String> services
@if(!services.isEmpty())
  @template.ui.notice(tone = Tone.NEUTRAL, content = @`
    <p id="no-history"><strong>${String.join(", ", view.namesOf(services))} ${services.size() == 1 ? "has" : "have"} no recorded history.</strong> The search finds only messages that still wait there, and those in an archive.</p>
    <p>To record it for a week, set <code>tidings.store.history=true</code>, or call <code>recordHistory(true)</code> on the builder.</p>
  `)
@endif
