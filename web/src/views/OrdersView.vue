<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import ReachNotice from '@/features/account/ReachNotice.vue'
import NoticeSection from '@/features/notice/NoticeSection.vue'
import TripList from '@/features/trip/TripList.vue'

const tabs = ['upcoming', 'past', 'updates'] as const

const route = useRoute()
const tab = computed(() => tabs.find((name) => name === route.query['show']) ?? 'upcoming')
</script>

<template>
  <div class="mx-auto max-w-2xl">
    <h1 class="text-2xl font-semibold tracking-tight sm:text-3xl">{{ $t('order.list') }}</h1>
    <nav :aria-label="$t('order.list')" class="mt-2 mb-4 flex border-b border-line">
      <RouterLink v-for="name in tabs" :key="name" v-slot="{ href, navigate }" :to="{ query: name === 'upcoming' ? {} : { show: name } }" custom replace>
        <a
          :href="href"
          :aria-current="name === tab ? 'page' : undefined"
          class="-mb-px flex min-h-11 items-center border-b-2 px-2 font-medium sm:px-4"
          :class="name === tab ? 'border-rail text-rail' : 'border-transparent text-muted hover:text-ink'"
          @click="navigate"
        >
          {{ $t(`trip.tabs.${name}`) }}
        </a>
      </RouterLink>
    </nav>
    <NoticeSection v-if="tab !== 'past'" :only-new="tab === 'upcoming'" />
    <TripList v-if="tab !== 'updates'" :key="tab" :when="tab" />
    <ReachNotice class="mt-4" />
  </div>
</template>
