<script setup lang="ts">
import { provide } from 'vue'
import { useI18n } from 'vue-i18n'
import StationBox from '@/features/station/StationBox.vue'
import { stationSourceKey } from '@/features/station/useStationSearch'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import RemoveButton from '../ui/RemoveButton.vue'
import { limits, newRoute, routeProblems, type Route } from './jobForm'
import { findStations, stationsUnavailable } from './stations'

const { showErrors } = defineProps<{ showErrors: boolean }>()
const routes = defineModel<Route[]>({ required: true })
const { t } = useI18n()

provide(stationSourceKey, { find: findStations })

const error = (key: string | undefined): string | undefined => (showErrors && key ? t(key) : undefined)
</script>

<template>
  <div class="space-y-3">
    <div v-for="(route, index) in routes" :key="route.key" role="group" :aria-label="$t('w.job.route', { number: index + 1 })" class="flex items-start gap-1" :class="{ 'border-t border-line pt-3': index }">
      <div class="grid min-w-0 grow gap-3 sm:grid-cols-2">
        <StationBox v-model="route.from" :label="$t('search.from')" :error="error(routeProblems(route).from)" />
        <StationBox v-model="route.to" :label="$t('search.to')" :error="error(routeProblems(route).to)" />
      </div>
      <RemoveButton v-if="routes.length > 1" class="mt-7" :name="$t('w.job.route', { number: index + 1 })" @click="routes = routes.filter((each) => each !== route)" />
    </div>
    <UiNotice v-if="stationsUnavailable" tone="warn">{{ $t('w.job.stationsUnavailable') }}</UiNotice>
    <UiButton v-if="routes.length < limits.routes" @click="routes = [...routes, newRoute(routes.at(-1)?.from)]">{{ $t('w.job.addRoute') }}</UiButton>
  </div>
</template>
