#pragma once

#include "back_office/reporting/reporting_store.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::app {

// The durable rows of a started pipeline, for readers that follow the journal by a cursor.
journal_source journal_of(pipeline&);

}  // namespace chepiao::app
