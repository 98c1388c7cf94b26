@param String text
@for(var part : text.split("(?<=[.])"))${part}<wbr>@endfor