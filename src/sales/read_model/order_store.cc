#include "sales/read_model/order_store.h"

#include <algorithm>
#include <atomic>
#include <stdexcept>

#include "platform/db/open_database.h"
#include "platform/db/reader_pool.h"
#include "platform/db/transaction.h"
#include "sales/read_model/booking_links.h"
#include "sales/read_model/order_fold.h"
#include "sales/read_model/order_reader.h"
#include "sales/read_model/pack_old_orders.h"
#include "sales/read_model/step_fold.h"

namespace chepiao {
namespace {

constexpr auto kReaders = std::size_t{3};
constexpr auto kPageMax = std::size_t{100};

std::filesystem::path database_in(std::filesystem::path const& folder) {
  return folder / "store.db";
}

sql::connection open_store_file(std::filesystem::path const& database) {
  auto db = open_database(database, durability::in_order, order_migrations());
  pack_old_orders(db);
  link_old_orders(db);
  return db;
}

}  // namespace

struct order_store::impl {
  explicit impl(std::filesystem::path const& database)
      : writer{open_store_file(database)},
        fold{writer},
        steps{writer},
        applied{fold.applied_seq()},
        readers{kReaders, [&] { return std::make_unique<order_reader>(database); }} {}

  sql::connection writer;
  order_fold fold;
  step_fold steps;
  std::atomic<std::uint64_t> applied;
  reader_pool<order_reader> readers;
};

order_store::order_store(std::filesystem::path const& data_folder)
    : impl_{std::make_unique<impl>(database_in(data_folder))} {}

order_store::~order_store() = default;

void order_store::erase_files(std::filesystem::path const& data_folder) {
  for (auto const* suffix : {"-shm", "-wal", ""}) {
    std::filesystem::remove(database_in(data_folder).string() + suffix);
  }
}

std::uint64_t order_store::applied_seq() const {
  return impl_->applied.load();
}

void order_store::apply(std::span<batch const> batches) {
  auto applied = impl_->applied.load();
  auto work = transaction{impl_->writer};
  impl_->fold.begin();
  for (auto const& b : batches) {
    if (b.seq <= applied) {
      continue;
    }
    for (auto const& r : *b.records) {
      impl_->fold.fold(r);
    }
    impl_->steps.fold(b.seq, *b.records);
    applied = b.seq;
  }
  impl_->fold.write();
  impl_->fold.set_applied_seq(applied);
  work.commit();
  impl_->fold.committed();
  impl_->applied.store(applied);
}

order_page order_store::orders_of(account_id account, std::string_view cursor, std::size_t limit) {
  auto const after = parse_order_id(cursor);
  if (!after && !cursor.empty()) {
    throw std::invalid_argument{"not a cursor of this list"};
  }
  auto const size = std::clamp(limit, std::size_t{1}, kPageMax);
  auto page = order_page{};
  page.orders =
      impl_->readers.with([&](order_reader& r) { return r.newest(account, after, size + 1); });
  if (page.orders.size() > size) {
    page.orders.pop_back();
    page.next = to_text(page.orders.back().order);
  }
  return page;
}

std::vector<notice> order_store::notices_of(account_id account,
                                            std::int64_t before,
                                            std::size_t limit) {
  auto const size = std::clamp(limit, std::size_t{1}, kPageMax);
  return impl_->readers.with([&](order_reader& r) { return r.notices(account, before, size); });
}

std::vector<money_line> order_store::statement_of(account_id account,
                                                  instant from,
                                                  instant before) {
  return impl_->readers.with(
      [&](order_reader& r) { return r.statement(account, from, before, kStatementMax); });
}

std::vector<day_closed> order_store::closed_days(service_day before, std::size_t limit) {
  auto const size = std::clamp(limit, std::size_t{1}, std::size_t{400});
  return impl_->readers.with([&](order_reader& r) { return r.closed_days(before, size); });
}

std::vector<provider_move> order_store::moved_by(payment_method by, instant from, instant before) {
  return impl_->readers.with([&](order_reader& r) { return r.moved_by(by, from, before); });
}

std::optional<order_id> order_store::order_of_payment(payment_id payment) {
  return impl_->readers.with([&](order_reader& r) { return r.order_of_payment(payment); });
}

minor_units order_store::withdrawn_from(order_id order) {
  return impl_->readers.with([&](order_reader& r) { return r.withdrawn_from(order); });
}

bool order_store::has_open_dispute(order_id order) {
  return impl_->readers.with([&](order_reader& r) { return r.has_open_dispute(order); });
}

std::vector<stored_reversal> order_store::reversals(std::int64_t before, std::size_t limit) {
  return impl_->readers.with([&](order_reader& r) { return r.reversals(before, limit); });
}

std::vector<std::uint16_t> order_store::sent_payouts(payment_id payment) {
  return impl_->readers.with([&](order_reader& r) { return r.sent_payouts(payment); });
}

std::optional<archive_entry> order_store::find_archived(payment_id id) {
  return impl_->readers.with([&](order_reader& r) { return r.find_archived(id); });
}

std::optional<archive_entry> order_store::find_archived(std::string_view reference) {
  return impl_->readers.with([&](order_reader& r) { return r.find_archived(reference); });
}

order_store::recall_state order_store::find_recall(std::uint64_t request) {
  return impl_->readers.with([&](order_reader& r) { return r.find_recall(request); });
}

std::optional<stored_order> order_store::find(order_id order) {
  return impl_->readers.with([&](order_reader& r) { return r.find(order); });
}

std::optional<stored_booking> order_store::find_booking(order_id order) {
  return impl_->readers.with([&](order_reader& r) { return r.find_booking(order); });
}

std::optional<order_id> order_store::find_by_reference(account_id account,
                                                       order_reference reference) {
  return impl_->readers.with(
      [&](order_reader& r) { return r.find_by_reference(account, reference); });
}

}  // namespace chepiao
