// Writes /shop-files.js: the files that public/shop-worker.js caches, which are all that the shop's entry can load.
import { createHash } from 'node:crypto'
import type { Plugin, Rolldown } from 'vite'

interface ShopFiles {
  version: string
  entry?: string
  files: string[]
}

const fileName = 'shop-files.js'
const script = (list: ShopFiles): string => `self.shopFiles = ${JSON.stringify(list)}\n`

function listFiles(bundle: Rolldown.OutputBundle): ShopFiles {
  const page = bundle['index.html']
  const entry = Object.values(bundle).find((file) => file.type === 'chunk' && file.isEntry && file.name === 'index')
  if (page?.type !== 'asset' || !entry) throw new Error('the bundle has no entry for the shop')
  const names = new Set([entry.fileName])
  for (const name of names) {
    const file = bundle[name]
    if (file?.type !== 'chunk') continue
    const { importedCss = [], importedAssets = [] } = file.viteMetadata ?? {}
    for (const next of [...file.imports, ...file.dynamicImports, ...importedCss, ...importedAssets]) if (next in bundle) names.add(next)
  }
  const files = [...names].sort().map((name) => `/${name}`)
  const version = createHash('sha256').update(page.source).update(files.join()).digest('hex').slice(0, 16)
  return { version, entry: `/${entry.fileName}`, files }
}

export const shopFiles: Plugin = {
  name: 'shop-files',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      this.emitFile({ type: 'asset', fileName, source: script(listFiles(bundle)) })
    },
  },
  // In development the worker only shows push messages.
  configureServer(server) {
    server.middlewares.use(`/${fileName}`, (_request, response) => {
      response.setHeader('content-type', 'text/javascript').end(script({ version: 'development', files: [] }))
    })
  },
}
