import { shallowReactive, watch, watchEffect, type WatchSource } from 'vue'
import { useDocumentVisibility, useIntervalFn } from '@vueuse/core'
import type { Problem } from '@/api/problem'
import { useLoad } from '@/composables/useLoad'

export interface Resource<Data> {
  data: Data | undefined
  problem: Problem | undefined
  pending: boolean
  reload: () => Promise<void>
}

interface ResourceOptions {
  // Loads again when this changes.
  watch?: WatchSource
  // Loads again this often while the page is visible.
  refreshMs?: number
}

// Data that a page loads at once. What was loaded stays while a newer answer is on its way.
export function useResource<Data>(loader: (signal: AbortSignal) => Promise<Data>, options: ResourceOptions = {}): Resource<Data> {
  const { data, problem, pending, load } = useLoad(loader)
  const resource = shallowReactive<Resource<Data>>({ data: undefined, problem: undefined, pending: true, reload: load })

  void load()
  watch(data, (now) => (resource.data = now), { flush: 'sync' })
  watchEffect(() => Object.assign(resource, { problem: problem.value, pending: pending.value }), { flush: 'sync' })
  if (options.watch) watch(options.watch, load)
  if (options.refreshMs) {
    const visibility = useDocumentVisibility()
    const refresh = () => void (visibility.value === 'visible' && !pending.value && load())
    useIntervalFn(refresh, options.refreshMs)
    watch(visibility, refresh)
  }
  return resource
}
