// Bundles the scripts of the shop's first page for a quick start on phones.
import type { Plugin, Rollup } from 'vite'

type Graph = Parameters<Rollup.GetManualChunk>[1]

function reachable(graph: Graph, entries: string[], importsOf: (module: Rollup.ModuleInfo) => readonly string[]): Set<string> {
  const found = new Set(entries)
  for (const id of found) {
    const module = graph.getModuleInfo(id)
    if (module) for (const next of importsOf(module)) found.add(next)
  }
  return found
}

function sharedModules(graph: Graph): Set<string> {
  const entries = [...graph.getModuleIds()].filter((id) => graph.getModuleInfo(id)?.isEntry)
  const isShop = (id: string): boolean => id.endsWith('/index.html')
  const firstPage = reachable(graph, entries.filter(isShop), (module) => module.importedIds)
  const others = reachable(graph, entries.filter((id) => !isShop(id)), (module) => [...module.importedIds, ...module.dynamicallyImportedIds])
  return new Set([...firstPage].filter((id) => others.has(id)))
}

export const firstPage: Plugin = {
  name: 'first-page',
  // One chunk for all that the page shares with other entries. Rollup would make ten, and over HTTP/1.1 those wait for a connection.
  outputOptions(options) {
    let shared: Set<string> | undefined
    return { ...options, manualChunks: (id, graph) => ((shared ??= sharedModules(graph)).has(id) ? 'shared' : undefined) }
  },
  // With this hint Chrome compiles a script while it downloads, off the main thread. The minifier would drop a banner.
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk' && (file.name === 'shared' || (file.isEntry && file.name === 'index'))) file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
      }
    },
  },
}
