"""The web page that ``podlaw ui`` opens, and the HTML reports, which use the same components.

The page consists of plain JavaScript modules, with no build step or dependencies, and contains no policy. ``page.js``
runs the interactive page, whose calls :mod:`podlaw.cli.page` answers, and ``report.js`` runs a saved HTML report. Both
draw their results with ``views.js``.

To prevent script injection, text from manifests is inserted only as text nodes. As a second defence, the Content
Security Policy allows only the page's own scripts.
"""
