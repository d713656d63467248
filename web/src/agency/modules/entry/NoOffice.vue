<script setup lang="ts">
// Stands in for the task form of somebody who cannot submit tasks yet.
import EmptyState from '@/console/ui/EmptyState.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'

const isStaff = useAccessStore().may('putOffice')
</script>

<template>
  <EmptyState class="card" :heading="$t('a.entry.noOffice.heading')" :text="$t(isStaff ? 'a.entry.noOffice.staff' : 'a.entry.noOffice.user')">
    <LinkButton v-if="isStaff" to="/offices" primary>{{ $t('a.entry.noOffice.open') }}</LinkButton>
  </EmptyState>
</template>
