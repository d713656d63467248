<script setup lang="ts">
import { useAccessStore } from '@/stores/access'
import OfficeRegister from './OfficeRegister.vue'
import OwnOffices from './OwnOffices.vue'

const access = useAccessStore()
</script>

<template>
  <OfficeRegister v-if="access.may('listOffices')" />
  <OwnOffices v-else />
</template>
