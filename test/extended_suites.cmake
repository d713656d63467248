# The extended tier: suites that are too costly for every run of CI. Each line names one, and then the suites of CI that
# test the same rules. Stories are also backed by web/components and by the stories `journey` and `pages`.
set(extended_suites
  # More samples, or larger ones.
  "sim/seeds-101                    sim/seeds-1"
  "sim/agency-seeds-6               sim/agency-seeds"
  "catalog/timetable/slow           catalog/timetable"
  "retail/payment/slow              retail/payment walk"
  "drill/agency-deaths              sim/agency-seeds drill/agency-tasks"
  "sales/inventory/slow             sales/inventory"
  "sales/pipeline/slow              sales/pipeline sim/seeds-1"
  "agency-console/pages/other-variants agency-console/pages"
  "console/pages/other-variants     console/pages"
  "shop/pages/other-variants        shop/pages shop/journey shop/checkout"

  # The same tests on the other database.
  "postgres/agency/tasks            agency/tasks postgres/drill-agency-tasks"
  "postgres/identity/accounts       identity/accounts postgres/drill-guest-checkout"
  "postgres/drill-agency-alerts     drill/agency-alerts postgres/agency/service"
  "postgres/drill-agency-disruptions drill/agency-disruptions postgres/drill-agency-tasks"
  "postgres/drill-agency-terminals  drill/agency-terminals postgres/agency/directory"
  "postgres/drill-billing-accounts  drill/billing-accounts postgres/agency/directory"
  "postgres/drill-counter           drill/counter postgres/back_office/counter"
  "postgres/drill-durable-requests  drill/durable-requests drill/cluster"
  "postgres/drill-products          drill/products postgres/compat"
  "postgres/drill-reports           drill/reports postgres/back_office/reports"
  "postgres/drill-watch-jobs        drill/watch-jobs postgres/retail/watch"

  # Outside services.
  "drill/kafka                      drill/cluster server/event_relay"
  "cluster/fitness                  drill/cluster platform/cluster"
  "cluster/takeover                 drill/cluster cluster/leadership"
  "stripe-mock                      retail/payment"
  "web/wechat-jsapi                 retail/payment server/api"
  "web/wechat-pay                   retail/payment server/api"

  # Stories.
  "agency-console/administration    drill/agency-alerts drill/agency-users"
  "agency-console/api-help          drill/agency-air"
  "agency-console/billing           drill/agency-billing"
  "agency-console/company           drill/agency-air"
  "agency-console/entry             agency/nlu agency/host"
  "agency-console/integration       drill/agency-integration"
  "agency-console/offices           agency/directory"
  "agency-console/rail-offers       drill/agency-changes"
  "agency-console/results           drill/agency-tasks"
  "agency-console/settings          server/api"
  "agency-console/tasks             drill/agency-tasks agency-console/journey"
  "agency-console/terminals         drill/agency-terminals"
  "agency-console/users             drill/agency-users"
  "console/admin                    drill/dashboard server/api"
  "console/api-reference            server/api"
  "console/bookings                 server/api"
  "console/books                    drill/books drill/moving-in drill/billing-accounts"
  "console/catalog                  drill/catalog-editors drill/catalog-drafts console/journey"
  "console/cluster                  drill/migrate cluster/leadership"
  "console/compensation             server/api walk"
  "console/counter-products         server/api"
  "console/counter-tenders          server/api"
  "console/customers                drill/customers"
  "console/departures               drill/departures walk"
  "console/empty                    drill/first-run"
  "console/gate                     console/driver server/api"
  "console/boarding-pass            console/driver drill/parties"
  "console/gate-pass                console/driver drill/products"
  "console/live                     drill/go-live"
  "console/moving-in                drill/moving-in"
  "console/opening-day              console/journey drill/go-live"
  "console/orders                   drill/order-search"
  "console/people                   server/api"
  "console/pricing                  drill/pricing"
  "console/product-reports          back_office/reports"
  "console/products                 drill/products"
  "console/reports                  drill/reports"
  "console/test-mode                drill/sandbox console/defaults"
  "console/reseller                 drill/resellers walk"
  "console/rural-road               console/driver server/api walk"
  "console/settings                 drill/pricing"
  "console/setup                    console/journey drill/first-run"
  "console/staff                    server/api"
  "console/two-step                 server/api"
  "console/wording                  server/api"
  "shop/account                     identity/accounts"
  "shop/booking                     shop/checkout shop/keyboard server/api"
  "shop/branding                    back_office/shop"
  "shop/guest                       drill/guest-checkout shop/checkout"
  "shop/languages                   drill/languages"
  "shop/missed-connection           server/api"
  "shop/phones                      drill/phones"
  "shop/products                    drill/products"
  "shop/promo                       drill/promo-codes"
  "shop/return-trip                 drill/lowest-fares"
  "shop/translations                drill/translations shop/family"
  "shop/trips                       drill/trips"
  "shop/reach                       drill/reach"
  "shop/watch-job                   drill/watch-jobs drill/newcomer"
  "shop/watch-party                 retail/watch server/api"
  "watch/nodes                      drill/watch-nodes"
  "watch/take-over                  cli/watch cli/commands"
  "watch/upgrade                    cli/watch")

foreach(line IN LISTS extended_suites)
  string(REGEX MATCH "[^ ]+" name "${line}")
  get_test_property(${name} LABELS labels)
  list(TRANSFORM labels REPLACE "^tier:.*" tier:extended)
  set_tests_properties(${name} PROPERTIES LABELS "${labels}")
endforeach()

foreach(line IN LISTS extended_suites)
  separate_arguments(covers UNIX_COMMAND "${line}")
  list(POP_FRONT covers name)
  foreach(cover IN LISTS covers)
    if(TEST ${cover}/1) # it runs in shards
      set(cover ${cover}/1)
    endif()
    get_test_property(${cover} LABELS labels)
    if(NOT labels MATCHES "tier:(quick|ci)")
      message(FATAL_ERROR "${name} relies on ${cover}, which CI does not run")
    endif()
  endforeach()
endforeach()
