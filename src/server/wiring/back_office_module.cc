#include "server/wiring/back_office_module.h"

#include <future>
#include <utility>
#include <vector>

#include "server/wiring/store_copy.h"

namespace chepiao::app {
namespace {

std::vector<fold_definition> reporting_folds([[maybe_unused]] module_environment const& env,
                                             [[maybe_unused]] read_model_module& read_model) {
  auto folds = std::vector<fold_definition>{};
  return folds;
}

std::vector<journal::row> read_rows(pipeline& sales, std::uint64_t after, std::size_t bytes) {
  auto task = std::promise<std::vector<journal::row>>{};
  auto rows = task.get_future();
  sales.read_journal(after, bytes,
                     [task = std::move(task)](std::vector<journal::row> read,
                                              std::exception_ptr const& failure) mutable {
                       failure ? task.set_exception(failure) : task.set_value(std::move(read));
                     });
  return rows.get();
}

}  // namespace

back_office_module::back_office_module(module_environment const& env,
                                       journal::log& log,
                                       pipeline& sales,
                                       read_model_module& read_model)
    : records{env.config.folder},
      reporting{env.config.folder, reporting_folds(env, read_model),
                [&log](std::uint64_t seq) { return log.find(seq); }},
      folder_{env.config.folder},
      sales_{sales} {}

void back_office_module::start() {
  reporting.start({.end = [this] { return sales_.figures().durable_seq; },
                   .read = [this](std::uint64_t after,
                                  std::size_t bytes) { return read_rows(sales_, after, bytes); }});
}

void back_office_module::stop() {
  reporting.stop();
  lookups.stop();
  reports.stop();
}

void back_office_module::backup(std::filesystem::path const& folder) {
  copy_database(folder_ / "back_office.db", folder / "back_office.db");
}

}  // namespace chepiao::app
