<script setup lang="ts">
import StepCard from './StepCard.vue'
</script>

<template>
  <StepCard :heading="$t('c.setup.needsLink.heading')" :text="$t('c.setup.needsLink.text')">
    <p>{{ $t('c.setup.needsLink.service') }} <code class="font-mono">journalctl -u chepiao | grep setup</code></p>
  </StepCard>
</template>
