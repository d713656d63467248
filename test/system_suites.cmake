# Suites other than GoogleTest programs: the simulators, the real program, the web application, the tools.

function(chepiao_seeds first last tier)
  chepiao_suite(sim/seeds-${first} TIER ${tier} PROGRAMS chepiao_sim SECONDS 70
                COMMAND $<TARGET_FILE:chepiao_sim> --seeds ${first}..${last})
endfunction()
chepiao_seeds(1 100 ci)
chepiao_seeds(101 500 ci)
chepiao_seeds(501 1000 full)
foreach(first RANGE 1001 9001 1000)
  math(EXPR last "${first} + 999")
  chepiao_seeds(${first} ${last} full)
endforeach()
chepiao_suite(sim/journeys PROGRAMS chepiao_sim SECONDS 20 COMMAND $<TARGET_FILE:chepiao_sim> --scenario journeys --seeds 1..20)
chepiao_suite(sim/stories PROGRAMS chepiao_sim COMMAND $<TARGET_FILE:chepiao_sim> --story test/seeds)
# It tests the simulator, not the product.
chepiao_suite(sim/checks TIER extended PROGRAMS chepiao_sim SECONDS 20 COMMAND bash tools/sim-test.sh $<TARGET_FILE:chepiao_sim>)
chepiao_suite(sim/mutants TIER quick INPUTS src COMMAND node tools/mutants.mjs --check)
chepiao_suite(sim/agency-seeds PROGRAMS chepiao_agency_sim SECONDS 20
              COMMAND $<TARGET_FILE:chepiao_agency_sim> --seeds 1..5)
chepiao_suite(sim/agency-seeds-6 PROGRAMS chepiao_agency_sim SECONDS 70 COMMAND $<TARGET_FILE:chepiao_agency_sim> --seeds 6..20)
chepiao_suite(sim/agency-mutants TIER quick INPUTS src COMMAND node tools/mutants.mjs --agency --check)
chepiao_suite(walk PROGRAMS chepiao SECONDS 105 COMMAND node test/walk/run.mjs --seeds 1..5)
chepiao_suite(walk/year PROGRAMS chepiao SECONDS 25 COMMAND node test/walk/run.mjs --seed 6 --year --steps 240)
foreach(script agency-after-pause call-renumbered refused-on-board returned-pass-fee stranded-renumbered test-keys waitlist-cut-off wrong-clock wrong-clock-kiosk wrong-clock-takings wrong-clock-waiting)
  chepiao_suite(walk/${script} PROGRAMS chepiao SECONDS 5 COMMAND node test/walk/run.mjs --script test/walk/scripts/${script}.jsonl)
endforeach()
# Both steps are primes, so the two suites rarely try the same point.
chepiao_suite(crash PROGRAMS chepiao_crash SECONDS 70 COMMAND $<TARGET_FILE:chepiao_crash> --every 53 --jobs 2)
chepiao_suite(crash/dense TIER full PROGRAMS chepiao_crash SECONDS 150 COMMAND $<TARGET_FILE:chepiao_crash> --every 17 --jobs 2)

set(drill_programs chepiao chepiao_bench chepiao_crowd chepiao_forget chepiao_history chepiao_load chepiao_providers chepiao_terminals)
add_custom_target(drill_programs DEPENDS ${drill_programs})
chepiao_read(drill_list "${CMAKE_CURRENT_SOURCE_DIR}/drill/run.mjs")
string(REGEX MATCHALL "from '\\./[a-z0-9-]+" drills "${drill_list}")
list(TRANSFORM drills REPLACE ".*/" "")
set(real_time_drills sale-start sign-ins)
list(REMOVE_ITEM drills kill ${real_time_drills})
chepiao_suite(drill/kill TIER quick PROGRAMS chepiao SECONDS 15 COMMAND node test/drill/run.mjs --short kill)
foreach(drill IN LISTS drills)
  chepiao_suite(drill/${drill} PROGRAMS ${drill_programs} SECONDS 15 COMMAND node test/drill/run.mjs --short ${drill})
endforeach()
set_tests_properties(drill/accidents drill/agency-deaths drill/kafka drill/migrate drill/offsite-faults PROPERTIES COST 90)
set_tests_properties(drill/disk drill/history drill/overload drill/stores drill/watch-jobs PROPERTIES COST 50)
# These are about a real disk: its flushes, its space and its page cache.
set_tests_properties(drill/disk drill/kill drill/memory-limits drill/overload drill/record-day PROPERTIES ENVIRONMENT TMPDIR=/tmp)
# These judge rates in real time, which a slow or shared machine cannot keep.
foreach(drill IN LISTS real_time_drills)
  chepiao_suite(drill/${drill} TIER full PROGRAMS ${drill_programs} COMMAND node test/drill/run.mjs --short ${drill})
  set_tests_properties(drill/${drill} PROPERTIES RUN_SERIAL TRUE)
endforeach()
# Alone, because other suites would stall its leases and add faults of their own.
chepiao_suite(drill/cluster PROGRAMS chepiao chepiao_providers SECONDS 150
              COMMAND node test/cluster/drill/run.mjs --short)
set_tests_properties(drill/cluster PROPERTIES RUN_SERIAL TRUE)
chepiao_suite(cluster/archive PROGRAMS chepiao SECONDS 30 COMMAND node test/cluster/archive.mjs)
chepiao_suite(cluster/database-start SECONDS 20 COMMAND node test/cluster/database-start.mjs)
chepiao_suite(cluster/backups PROGRAMS chepiao SECONDS 10 COMMAND node test/cluster/backups.mjs)
chepiao_suite(cluster/pooler PROGRAMS chepiao SECONDS 5 COMMAND node test/cluster/pooler.mjs)
chepiao_suite(cluster/fitness PROGRAMS chepiao SECONDS 30 COMMAND node test/cluster/fitness.mjs)
chepiao_suite(cluster/pauses PROGRAMS chepiao SECONDS 40 COMMAND node test/cluster/pauses.mjs)
chepiao_suite(cluster/followers PROGRAMS chepiao SECONDS 30 COMMAND node test/cluster/followers.mjs)
chepiao_suite(cluster/late-refunds PROGRAMS chepiao SECONDS 20 COMMAND node test/cluster/late-refunds.mjs)
chepiao_suite(cluster/leadership PROGRAMS chepiao SECONDS 20 COMMAND node test/cluster/leadership.mjs)
chepiao_suite(cluster/takeover PROGRAMS chepiao SECONDS 20 COMMAND node test/cluster/takeover.mjs)

foreach(drill IN ITEMS agency-alerts agency-disruptions agency-tasks agency-terminals billing-accounts counter durable-requests guest-checkout phones products reports resellers watch-jobs)
  chepiao_suite(postgres/drill-${drill} PROGRAMS chepiao SECONDS 20
                COMMAND bash tools/with-postgres.sh node test/drill/run.mjs --short --postgres ${drill})
endforeach()

file(GLOB releases CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}/compat" compat/*/manifest.json)
list(TRANSFORM releases REPLACE "/.*" "")
foreach(release IN LISTS releases)
  chepiao_suite(compat/${release} PROGRAMS chepiao SECONDS 90 COMMAND node test/compat/run.mjs ${release})
endforeach()
chepiao_suite(postgres/compat PROGRAMS chepiao SECONDS 20 COMMAND bash tools/with-postgres.sh node test/compat/run.mjs --postgres)
chepiao_suite(alipay-sdk PROGRAMS chepiao INPUTS test/alipay SECONDS 10
              COMMAND bash -c "bash tools/npm-install.sh test/alipay && node test/alipay/run.mjs")
chepiao_suite(stripe-mock PROGRAMS chepiao INPUTS test/stripe SECONDS 30
              COMMAND bash -c "bash tools/npm-install.sh test/stripe && node test/stripe/run.mjs")
chepiao_suite(clients/python TIER quick INPUTS clients docs/agencies SECONDS 3 COMMAND python3 -B clients/python/tests/run.py)
chepiao_suite(metrics PROGRAMS chepiao COMMAND node test/metrics/run.mjs)
chepiao_suite(monitoring PROGRAMS chepiao INPUTS deploy docs/operations SECONDS 20
              COMMAND bash tools/with-postgres.sh node test/monitoring/run.mjs)
chepiao_suite(deploy PROGRAMS chepiao INPUTS deploy SECONDS 5 COMMAND node test/deploy/run.mjs)
chepiao_suite(deploy/https PROGRAMS chepiao INPUTS deploy docs/console SECONDS 10 COMMAND node test/deploy/https.mjs)
chepiao_suite(manual/examples PROGRAMS chepiao INPUTS . SECONDS 20 COMMAND node test/docs/run.mjs)
chepiao_suite(manual/reference PROGRAMS chepiao INPUTS . COMMAND node tools/generate-reference.mjs --check)

foreach(application IN ITEMS console agency shop watch)
  file(GLOB stories CONFIGURE_DEPENDS "${PROJECT_SOURCE_DIR}/web/e2e/${application}/*.story.mjs")
  list(TRANSFORM stories REPLACE ".*/(.*)\\.story\\.mjs" "\\1")
  string(REPLACE agency agency-console group ${application})
  foreach(story IN LISTS stories)
    set(tier ci)
    if(${group}/${story} MATCHES "^(shop|console)/journey$")
      set(tier quick)
    endif()
    chepiao_suite(${group}/${story} TIER ${tier} PROGRAMS chepiao INPUTS web SECONDS 60
                  COMMAND node web/e2e/${application}/run.mjs ${story})
    chepiao_read(text "${PROJECT_SOURCE_DIR}/web/e2e/${application}/${story}.story.mjs")
    if(NOT text MATCHES "\nexport const variants = \\['[a-z-]+'\\]")
      set(tier full)
      if(${group}/${story} STREQUAL shop/pages) # passengers use phones
        set(tier ci)
      endif()
      chepiao_suite(${group}/${story}/other-variants TIER ${tier} PROGRAMS chepiao INPUTS web SECONDS 60
                    COMMAND node web/e2e/${application}/run.mjs ${story} --other-variants)
    endif()
  endforeach()
endforeach()
set_tests_properties(agency-console/pages console/pages PROPERTIES COST 200)
chepiao_suite(web/wechat-pay PROGRAMS chepiao chepiao_providers INPUTS web SECONDS 20 COMMAND node web/e2e/wechat-pay.mjs)
chepiao_suite(web/wechat-jsapi PROGRAMS chepiao chepiao_providers INPUTS web SECONDS 20 COMMAND node web/e2e/wechat-jsapi.mjs)
chepiao_suite(web/components INPUTS web locales SECONDS 150
              COMMAND bash -c "bash tools/npm-install.sh web && node tools/vitest-count.mjs")
chepiao_suite(web/contract INPUTS web COMMAND bash tools/check-contract.sh)

chepiao_suite(bench/instructions TIER extended PROGRAMS chepiao INPUTS bench/instructions SECONDS 60
              COMMAND node bench/instructions/run.mjs)

chepiao_suite(tools/layers INPUTS src COMMAND node test/dev/layers.mjs)
chepiao_suite(tools/contract INPUTS src COMMAND node test/dev/contract.mjs)
chepiao_suite(tools/wording INPUTS . COMMAND node test/dev/wording.mjs)
chepiao_suite(tools/version TIER quick PROGRAMS chepiao INPUTS . COMMAND node test/dev/version.mjs)
chepiao_suite(tools/postinst PROGRAMS chepiao INPUTS deploy COMMAND node test/dev/postinst.mjs)
chepiao_suite(tools/setup TIER quick COMMAND node test/dev/setup.mjs)
chepiao_suite(tools/cgroup COMMAND node test/dev/cgroup.mjs)
chepiao_suite(tools/lint COMMAND node test/dev/lint.mjs)
chepiao_suite(tools/runner TIER quick COMMAND node test/dev/runner.mjs)
chepiao_unit_command(platform/base)
chepiao_suite(tools/commands PROGRAMS ${drill_programs} chepiao_sim chepiao_agency_sim chepiao_money chepiao_crash
              ${target} SECONDS 180 COMMAND node test/dev/commands.mjs)
chepiao_suite(tools/slow-commands TIER full SECONDS 270 COMMAND node test/dev/commands.mjs --slow)
# Alone, because they build what other suites run. Also, a cluster's leases must not stall, and the loads of the benchmark
# last a second at most, in which a starved server answers nothing.
set_tests_properties(tools/commands tools/slow-commands PROPERTIES RUN_SERIAL TRUE)
chepiao_suite(tools/cluster-bench TIER full PROGRAMS ${drill_programs} SECONDS 90 COMMAND node test/dev/cluster-bench.mjs)
chepiao_suite(tools/libfuzzer TIER full INPUTS src test/fuzz SECONDS 200 COMMAND ./dev fuzz --minutes 1 header_gate)
