#include <exception>
#include <future>
#include <stdexcept>
#include <system_error>

#include "platform/journal/backup.h"
#include "server/wiring/sale.h"

namespace chepiao::app {

// Made beside the target and moved there when it is whole and checked.
void sale::backup_to(std::filesystem::path const& target) {
  if (std::filesystem::exists(target) && !std::filesystem::is_empty(target)) {
    throw std::runtime_error{target.string() + " is not empty"};
  }
  auto partial = target;
  partial += ".partial";
  std::filesystem::remove_all(partial);
  try {
    copy_to(partial);
    std::filesystem::remove(target);
    std::filesystem::rename(partial, target);
  } catch (...) {  // a full disk most of all: what is left would keep it full
    auto ignored = std::error_code{};
    std::filesystem::remove_all(partial, ignored);
    throw;
  }
}

void sale::copy_to(std::filesystem::path const& partial) {
  std::filesystem::create_directories(partial);
  auto done = std::promise<void>{};
  sales_->backup(partial / "journal.db", [&](std::exception_ptr failure) {
    failure ? done.set_exception(failure) : done.set_value();
  });
  done.get_future().get();
  // After the journal: whoever is named in it is in the later copy of the people.
  people_->backup_to(partial);
  book_->backup_to(partial);
  hall_record_->backup_to(partial);
  watch_records_->backup_to(partial);
  agencies_->backup_to(partial);
  copy_catalogue(folder_, partial);
  journal::verify_copy(partial);
  journal::verify_copy(partial / "agency");
}

void copy_catalogue(std::filesystem::path const& from, std::filesystem::path const& to) {
  if (std::filesystem::exists(from / "catalogue")) {
    std::filesystem::copy(from / "catalogue", to / "catalogue",
                          std::filesystem::copy_options::recursive);
  }
  for (auto const* const file : {"quotas.toml", "invoices.toml", "web_push.key"}) {
    if (std::filesystem::exists(from / file)) {
      std::filesystem::copy_file(from / file, to / file);
    }
  }
}

}  // namespace chepiao::app
