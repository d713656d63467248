<script setup lang="ts">
// The commands of a first booking.
import PageSection from '@/console/ui/PageSection.vue'
import { hostDate } from './commands'

defineEmits<{ choose: [command: string] }>()

const commands = {
  availability: `AV:BJPSHH/${hostDate(new Date(Date.now() + 86_400_000))}`,
  sell: 'SD1O1',
  name: 'NM1张三',
  document: 'SSR FOID CR HK/NI…/P1',
  contact: 'CT:…',
  end: '@',
  retrieve: 'RT…',
  issue: 'ETDZ:1',
  ignore: 'IG',
}
</script>

<template>
  <PageSection :heading="$t('a.host.guide.heading')" :description="$t('a.host.guide.text')" flush>
    <ul class="p-2">
      <li v-for="(command, name) in commands" :key="name">
        <button type="button" class="w-full rounded-md px-2 py-1.5 text-start hover:bg-rail-soft" @click="$emit('choose', command)">
          <span class="block font-mono">{{ command }}</span>
          <span class="text-sm text-muted">{{ $t(`a.host.guide.${name}`) }}</span>
        </button>
      </li>
    </ul>
  </PageSection>
</template>
