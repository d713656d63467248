<script setup lang="ts">
// Labelled values. An item without a value is left out, unless a slot is named after its id.
defineProps<{ items: { id?: string; label: string; value?: string | number | null }[] }>()
</script>

<template>
  <dl class="grid grid-cols-[auto_minmax(0,1fr)] gap-x-6 gap-y-1.5">
    <template v-for="item in items" :key="item.label">
      <template v-if="(item.value ?? '') !== '' || (item.id && $slots[item.id])">
        <dt class="text-muted">{{ item.label }}</dt>
        <dd class="wrap-anywhere"><slot :name="item.id ?? item.label">{{ item.value }}</slot></dd>
      </template>
    </template>
  </dl>
</template>
