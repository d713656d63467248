import { ref, watch } from 'vue'
import { defineStore } from 'pinia'
import { get } from '@/api/client'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import type { Feature } from '../module'

// The optional features that the operator uses. While they are unknown, their pages are under "More".
export const useFeatureStore = defineStore('features', () => {
  const access = useAccessStore()
  const store = useSettingsStore()
  const used = ref<Feature[]>([])

  async function refresh() {
    if (!access.may('listFeatures')) return
    try {
      used.value = (await get('/admin/features')).used
    } catch (error) {
      console.warn('cannot load the features in use', error)
    }
  }
  // The settings are loaded again with each new catalog version.
  watch([() => access.may('listFeatures'), () => store.settings], () => store.settings && refresh(), { immediate: true })

  return { used }
})
