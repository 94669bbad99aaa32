-- The holes of a polygon are no part of its hull, wherever they lie; all lines of a MultiLineString are.
SELECT polygonConvexHullCartesian([[(0.,0.),(1.,1.),(2.,0.)],[(5.,5.),(6.,6.),(9.,0.)]]::Polygon) AS a;
SELECT polygonConvexHullCartesian([[(0.,0.),(1.,1.),(2.,0.)],[(5.,5.),(6.,6.),(9.,0.)]]::MultiLineString) AS a;
SELECT polygonConvexHullCartesian([[(0.,0.),(1.,1.),(2.,0.)],[(5.,5.),(6.,6.),(9.,0.)]]) AS a;
SELECT polygonConvexHullCartesian([[[(0.,0.),(1.,1.),(2.,0.)],[(5.,5.),(6.,6.),(9.,0.)]],[[(0.,3.),(1.,4.),(2.,3.)],[(7.,7.),(8.,8.),(9.,7.)]]]) AS a;
