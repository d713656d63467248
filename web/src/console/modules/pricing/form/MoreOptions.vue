<template>
  <details class="rounded-lg border border-line">
    <summary class="cursor-pointer px-3 py-2.5 font-medium">{{ $t('c.pricing.moreOptions') }}</summary>
    <div class="space-y-4 border-t border-line p-3"><slot /></div>
  </details>
</template>
