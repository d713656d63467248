import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import { useApplication } from '../application'

// The sidebar's links that the user may open, and the one that the current page belongs to.
export function useNavigation() {
  const { modules, navGroups } = useApplication()
  const router = useRouter()
  const route = useRoute()
  const access = useAccessStore()

  const entries = computed(() =>
    modules
      .flatMap(({ nav = [] }) => nav)
      .map((entry) => ({ ...entry, meta: router.resolve(entry.path).meta }))
      .filter(({ meta, unless }) => (!meta.needs || access.may(meta.needs)) && !(unless && access.may(unless)))
      .map(({ meta, ...entry }) => ({ ...entry, title: meta.title ?? '' }))
      .sort((a, b) => navGroups.indexOf(a.group) - navGroups.indexOf(b.group) || a.order - b.order),
  )
  const groups = computed(() =>
    navGroups.map((name) => ({ name, entries: entries.value.filter(({ group }) => group === name) })).filter(({ entries }) => entries.length),
  )
  const current = computed(
    () =>
      entries.value
        .map(({ path }) => path)
        .filter((path) => route.path === path || route.path.startsWith(`${path}/`))
        .sort((a, b) => b.length - a.length)[0],
  )
  return { entries, groups, current }
}
