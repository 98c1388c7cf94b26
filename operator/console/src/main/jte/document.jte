@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String title
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="htmx-config" content='{"includeIndicatorStyles":false,"allowEval":false,"allowScriptTags":false,"historyEnabled":false,"timeout":45000}'>
<base href="${view.root()}">
<title>${title} · Tidings</title>
<link rel="icon" type="image/svg+xml" href="${view.asset("icon.svg")}">
<link rel="stylesheet" href="${view.asset("console.css")}">
<script defer src="${view.asset("console.js")}"></script>
</head>
<body>
${content}
</body>
</html>
