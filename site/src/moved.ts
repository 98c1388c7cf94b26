// Keeps the addresses of pages that have become part of another page.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Each target is relative to its former page. The check of links covers the targets. */
const MOVED = {
  'guide/choreography.html': 'sagas.html#events-or-a-saga',
  'guide/rebuilding.html': 'projections.html#rebuild-a-read-model',
  'operations/broker-permissions.html': 'broker.html#grant-the-permissions',
  'operations/tracing.html': 'monitoring.html#logs',
  'reference/from-preview-1.html': '../operations/upgrading.html#from-preview-1',
  'reference/from-preview-2.html': '../operations/upgrading.html#from-preview-2',
  'reference/from-preview-3.html': '../operations/upgrading.html#from-preview-3',
  'reference/from-preview-4.html': '../operations/upgrading.html#from-preview-4'
}

export function publishRedirects(directory: string) {
  for (const [page, target] of Object.entries(MOVED)) {
    const head = `<!doctype html><title>Moved</title><meta http-equiv="refresh" content="0; url=${target}">`
    writeFileSync(join(directory, page), `${head}<a href="${target}">This page has moved.</a>\n`)
  }
}
