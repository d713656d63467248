// Bundles the scripts of the shop's search and results pages for a quick start on phones.
import type { Plugin, Rolldown } from 'vite'

type Graph = Pick<Rolldown.PluginContext, 'getModuleIds' | 'getModuleInfo'>

function reachable(graph: Graph, entries: string[], importsOf: (module: Rolldown.ModuleInfo) => readonly string[]): Set<string> {
  const found = new Set(entries)
  for (const id of found) {
    const module = graph.getModuleInfo(id)
    if (module) for (const next of importsOf(module)) found.add(next)
  }
  return found
}

// The chunk of each module of the two pages. What other entries use too is kept apart, so that they never load the shop's entry.
function chunkNames(graph: Graph): Map<string, string> {
  const ids = [...graph.getModuleIds()]
  const loadedWith = (file: string): Set<string> => reachable(graph, ids.filter((id) => id.endsWith(file)), (module) => module.importedIds)
  const search = loadedWith('/index.html')
  const otherEntries = ids.filter((id) => graph.getModuleInfo(id)?.isEntry && !search.has(id))
  const others = reachable(graph, otherEntries, (module) => [...module.importedIds, ...module.dynamicallyImportedIds])
  const names = new Map<string, string>()
  for (const id of search) if (others.has(id)) names.set(id, 'shared')
  for (const id of loadedWith('/views/JourneysView.vue')) if (!search.has(id)) names.set(id, others.has(id) ? 'results-shared' : 'results')
  return names
}

let chunkOf = new Map<string, string>()

export const firstPage: Plugin = {
  name: 'first-page',
  buildEnd() {
    chunkOf = chunkNames(this)
  },
  // Two chunks for each page. The bundler would make ten or more, and over HTTP/1.1 those wait for a connection.
  outputOptions: (options) => ({
    ...options,
    codeSplitting: { includeDependenciesRecursively: false, groups: [{ debugName: 'first pages', name: (id) => chunkOf.get(id) }] },
  }),
  // With this hint Chrome compiles a script while it downloads, off the main thread. The minifier would drop a banner.
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk' && (['shared', 'results', 'results-shared'].includes(file.name) || (file.isEntry && file.name === 'index'))) file.code = `//# allFunctionsCalledOnLoad\n${file.code}`
      }
    },
  },
}
