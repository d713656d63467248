<script setup lang="ts">
import { computed } from 'vue'
import { useWorkplace } from '@/agency/modules/entry/useWorkplace'
import { taskTypes } from '@/agency/shared/tasks'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import HostTerminal from './HostTerminal.vue'

const workplace = useWorkplace()
const office = computed(() => workplace.data?.offices.find(({ kind }) => kind === 'rail')?.office)
const obstacle = computed(() => (office.value ? 'notPermitted' : 'noRail'))
</script>

<template>
  <ConsolePage :description="$t('a.host.description')">
    <AsyncContent v-slot="{ data }" :of="workplace">
      <HostTerminal v-if="office && data.operations.length === taskTypes.length" :office="office" />
      <EmptyState v-else class="card" :heading="$t(`a.host.${obstacle}.heading`)" :text="$t(`a.host.${obstacle}.text`)">
        <LinkButton to="/new-task" primary>{{ $t('a.entry.title') }}</LinkButton>
      </EmptyState>
    </AsyncContent>
  </ConsolePage>
</template>
