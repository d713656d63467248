#include "retail/payment/payment_office.h"

#include <algorithm>
#include <exception>

#include <pthread.h>
#include <spdlog/spdlog.h>

#include "retail/payment/set_up.h"

namespace chepiao::app {
namespace {

// The wall clock may be set: it is looked at again at least this often.
constexpr auto kPauseMax = milliseconds{10'000};
constexpr auto kAfterFailure = milliseconds{5'000};

}  // namespace

payment_office::payment_office(std::filesystem::path const& settings,
                               pipeline& sales,
                               io& files,
                               clock const& time,
                               rng& chance)
    : time_{time},
      // Where providers are the operator wrote itself.
      way_out_{{.rules = {.anywhere = true}}, names_},
      providers_{payment::load_providers(settings, files, way_out_, time, chance)},
      till_{sales},
      cashier_{till_, providers_, time} {
  cashier_.on_news([this] { wake(); });
  thread_ = std::thread{[this] { run(); }};
  ::pthread_setname_np(thread_.native_handle(), "cashier");
}

payment_office::~payment_office() {
  stop();
}

void payment_office::wake() {
  {
    auto const lock = std::lock_guard{mutex_};
    is_woken_ = true;
  }
  bell_.notify_one();
}

void payment_office::stop() {
  {
    auto const lock = std::lock_guard{mutex_};
    is_stopping_ = true;
  }
  bell_.notify_one();
  if (thread_.joinable()) {
    thread_.join();
  }
  way_out_.stop();
}

void payment_office::run() {
  auto lock = std::unique_lock{mutex_};
  while (!is_stopping_) {
    is_woken_ = false;
    lock.unlock();
    auto pause = kAfterFailure;
    try {
      cashier_.work();
      pause = std::clamp(cashier_.next() - time_.now(), milliseconds{0}, kPauseMax);
    } catch (std::exception const& e) {  // nothing is lost: the engine knows what is to be done
      spdlog::error("cashier: {}", e.what());
    }
    lock.lock();
    bell_.wait_for(lock, pause, [this] { return is_woken_ || is_stopping_; });
  }
}

}  // namespace chepiao::app
