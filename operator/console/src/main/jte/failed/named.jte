@import dev.tidings.console.failed.Words
@import dev.tidings.deadletter.KeptMessage
@param long number
@param KeptMessage message
@if(Words.story(message) == null)<span class="failed-number">${number}</span> ${Words.type(message.type())}@else<a href="${Words.story(message)}"><span class="failed-number">${number}</span> ${Words.type(message.type())}</a>@endif
