import { reactive, watch } from 'vue'
import { useRoute, useRouter, type LocationQueryRaw, type Router } from 'vue-router'

// Changes of one tick become one navigation, also when several states share a page.
let queued: LocationQueryRaw | undefined

function changeQuery(router: Router, path: string, changes: LocationQueryRaw) {
  if (queued) return void Object.assign(queued, changes)
  queued = { ...changes }
  queueMicrotask(() => {
    const current = router.currentRoute.value
    const query = { ...current.query, ...queued }
    queued = undefined
    if (current.path === path) void router.replace({ query })
  })
}

// Text values that live in the page's query, so that reload, Back and a shared link keep them. A value
// that equals its default is left out. Never use it for personal data.
export function useUrlState<State extends Record<string, string>>(defaults: State): State {
  const route = useRoute()
  const router = useRouter()
  const { path } = route
  const names = Object.keys(defaults)
  const fromUrl = () => Object.fromEntries(names.map((name) => [name, [route.query[name]].flat()[0] ?? defaults[name]]))
  const state = reactive(fromUrl()) as State

  watch(() => JSON.stringify(fromUrl()), () => route.path === path && Object.assign(state, fromUrl()))
  watch(
    () => JSON.stringify(state),
    () => changeQuery(router, path, Object.fromEntries(names.map((name) => [name, state[name] === defaults[name] ? undefined : state[name]]))),
  )
  return state
}
