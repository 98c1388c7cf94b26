@import dev.tidings.console.trends.TrendsPage
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.trend.Change
@import dev.tidings.operations.trend.Comparison
@param View view
@param Comparison comparison
!{var direction = comparison.direction();}
<div id="answer">@template.ui.notice(tone = direction == Change.Direction.UNKNOWN && comparison.hasTrouble() ? Tone.WARNING : TrendsPage.tone(direction), content = @`<p><strong>${comparison.answer()}</strong> ${comparison.explanation(view::nameOf)}</p>`)</div>
