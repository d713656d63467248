#pragma once

#include <atomic>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "platform/runtime/bell_thread.h"
#include "platform/runtime/service_failures.h"
#include "retail/order_notices/order_letters.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/payment_office.h"
#include "retail/waiting_room/waiting_hall.h"
#include "retail/watch/watch_records.h"
#include "retail/watch/watchman.h"
#include "server/wiring/email_asset_source.h"
#include "server/wiring/notify_module.h"
#include "server/wiring/sales_modules.h"
#include "server/wiring/server_module.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::app {

// Watch jobs. Thread: "watch".
class watch_module final : public server_module {
 public:
  watch_module(module_environment const&, pipeline&, read_model_module&, identity&, notify_module&);
  void start() override;
  void stop() override { runner_.stop(); }
  void backup(std::filesystem::path const& folder) override { records.backup_to(folder); }

  watch_records records;
  watchman scheduler;

 private:
  void resume_jobs();
  milliseconds work();
  watchman::found_out recover(account_id, watch_id);
  std::optional<std::vector<order_view>> read_orders(account_id, std::uint64_t seq, milliseconds);
  template <typename News>
  bool notify(timetable const&, News const&, outbound::letter_kind);

  module_environment const& env_;
  pipeline& sales_;
  read_model_module& read_model_;
  identity& accounts_;
  notify_module& notify_;
  bool has_resumed_ = false;
  // A busy sale wakes it with every flush; the pause limits it to 200 runs a second.
  bell_thread runner_{"watch", {.pause = milliseconds{5}}};
};

// Messages about orders, derived from the journal. Thread: the writer's.
class order_notices_module final : public server_module {
 public:
  order_notices_module(module_environment const&,
                       std::uint64_t journal_end,
                       pipeline&,
                       read_model_module&,
                       identity const&,
                       shop_store const&,
                       earlier_tax const&,
                       watch_records&,
                       api::payment_counter const&,
                       notify_module&);
  void start() override;
  void stop() override { writer.stop(); }

  // Set once they have started. Until then an email names no reseller.
  std::atomic<api::agency_cloud*> agencies{};
  std::uint64_t const resumes_after;  // a journal position
  order_letters writer;

 private:
  outbound::outbox& outbox_;
  email_asset_source const assets_;
};

// Payment providers. Threads: an HTTP client, and the reconciler once there is a provider.
class payments_module final : public server_module {
 public:
  payments_module(module_environment const& env, payment_archive sales, service_failures& failures)
      : env_{env}, sales_{sales}, failures_{failures} {}
  // Before start(). Without it, or with null, there are no top-ups.
  void use_top_ups(std::unique_ptr<payment::top_up_book> book) { top_ups_ = std::move(book); }
  void start() override;
  void stop() override;

  // The daily comparison with the providers' bills. After start().
  std::function<std::string()> bill_checker(order_store&);
  payment_office& office() { return *office_; }  // after start()

  api::payment_counter counter;  // connections::service sets what it offers

 private:
  module_environment const& env_;
  payment_archive sales_;
  service_failures& failures_;
  std::unique_ptr<payment::top_up_book> top_ups_;
  std::unique_ptr<payment_office> office_;
};

// Waiting rooms. Thread: "hall".
class waiting_rooms_module final : public server_module {
 public:
  waiting_rooms_module(module_environment const& env, pipeline& sales, identity const& accounts)
      : records{env.config.folder}, env_{env}, sales_{sales}, accounts_{accounts} {}
  void start() override;
  void stop() override;
  void backup(std::filesystem::path const& folder) override { records.backup_to(folder); }

  waiting_hall& rooms() { return *rooms_; }  // after start()

  hall_database records;

 private:
  module_environment const& env_;
  pipeline& sales_;
  identity const& accounts_;
  std::optional<waiting_hall> rooms_;
  bell_thread runner_{"hall"};
};

}  // namespace chepiao::app
