<template>
  <div role="status" :aria-label="$t('common.loading')" data-state="loading" class="space-y-3 p-4">
    <div v-for="width in ['w-1/3', 'w-full', 'w-5/6', 'w-2/3']" :key="width" class="h-5 animate-pulse rounded bg-line" :class="width" />
  </div>
</template>
