#include "retail/payment/payment_office.h"

#include <exception>

#include <spdlog/spdlog.h>

#include "retail/payment/monitored_provider.h"
#include "retail/payment/set_up.h"

namespace chepiao::app {
namespace {

// The wall clock may be set: it is looked at again at least this often.
constexpr auto kPauseMax = milliseconds{10'000};
constexpr auto kAfterFailure = milliseconds{5'000};

}  // namespace

payment_office::payment_office(std::filesystem::path const& settings,
                               std::filesystem::path const& trusted_certificates,
                               service_failures& failures,
                               payment_archive sales,
                               payment::top_up_book* top_ups,
                               io& files,
                               clock const& time,
                               rng& chance)
    : time_{time},
      // Where providers are the operator wrote itself.
      way_out_{{.rules = {.anywhere = true}, .trusted = trusted_certificates}, names_},
      providers_{payment::monitored(
          payment::load_providers(settings, files, way_out_, time, chance), failures)},
      orders_{sales},
      till_{orders_, top_ups},
      cashier_{till_, providers_, time},
      worker_{"cashier", {.sleep_max = kPauseMax}} {
  for (auto i = std::size_t{0}; i < providers_.size(); ++i) {
    if (providers_[i] && providers_[i]->is_in_test_mode()) {
      spdlog::warn("{}: {}", name_of(static_cast<payment::brand>(i)), payment::kTestModeWarning);
    }
  }
  cashier_.on_news([this] { worker_.ring(); });
  worker_.start([this] { return work(); });
}

payment_office::~payment_office() {
  stop();
}

void payment_office::stop() {
  worker_.stop();
  orders_.stop();
  way_out_.stop();
}

milliseconds payment_office::work() {
  try {
    cashier_.work();
    return cashier_.next() - time_.now();
  } catch (std::exception const& e) {  // nothing is lost: the engine knows what is to be done
    spdlog::error("cashier: {}", e.what());
    return kAfterFailure;
  }
}

}  // namespace chepiao::app
